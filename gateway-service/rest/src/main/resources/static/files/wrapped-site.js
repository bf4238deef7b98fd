// Reads the names in a ZIP file's directory. PKWARE's APPNOTE, section 4.3, has the format.

const TAIL_BYTES = 4 << 20;
const RECORD_SIGNATURE = 0x02014b50;
const RECORD_BYTES = 46;
const ENTRANCE = /^(?:([^/]+)\/)?(?:index\.html|capsule\.json)$/;

/**
 * Returns the folder in which a ZIP file has wrapped its site, because no node can serve such a file.
 * @param {File} file
 */
export async function siteFolderIn(file) {
  if (!/\.zip$/i.test(file.name)) return undefined;
  const bytes = new Uint8Array(await file.slice(-TAIL_BYTES).arrayBuffer());
  const view = new DataView(bytes.buffer);
  const names = [];
  for (let at = 0; at + RECORD_BYTES <= bytes.length; at++) {
    if (view.getUint32(at, true) !== RECORD_SIGNATURE) continue;
    const name = bytes.subarray(at + RECORD_BYTES, at + RECORD_BYTES + view.getUint16(at + 28, true));
    names.push(new TextDecoder().decode(name).replace(/^\.\//, ''));
  }
  const tops = new Set(names.map(name => name.split('/')[0]).filter(top => top && top !== '__MACOSX'));
  return tops.size === 1 ? names.map(name => ENTRANCE.exec(name)?.[1]).find(Boolean) : undefined;
}
