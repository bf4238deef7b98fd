// The portable rules of docs/reference/file-names.md, for warning a sender.

const MAX_NAME_BYTES = 255;
const MAX_PATH_BYTES = 768;
const REFUSED = [
  /[<>:"|?*\p{Cn}]|[^ -\u{10ffff}]|[. ]$/u,
  /^(CON|PRN|AUX|NUL|CONIN\$|CONOUT\$|(COM|LPT)[0-9¹²³]) *(\.|$)/i,
  /^(?=[^.]{2,8}(\.[^.]{1,3})?$)[^.]*~\d+(\.|$)/u,
];

/**
 * Those of the paths that some disk cannot hold.
 * @param {string[]} paths a folder's ends in a slash
 */
export function unportable(paths) {
  const encoder = new TextEncoder();
  const seen = new Set();
  return paths.map(path => path.replace(/\/$/, '')).filter(path => {
    const folder = path.slice(0, path.lastIndexOf('/') + 1);
    const name = path.slice(folder.length);
    const collides = seen.size === seen.add(folder + name.normalize('NFD').toLowerCase().toUpperCase()).size;
    return collides || REFUSED.some(it => it.test(name)) || encoder.encode(name).length > MAX_NAME_BYTES || encoder.encode(path).length > MAX_PATH_BYTES;
  });
}
