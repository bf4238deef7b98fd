// Substitutes for names that not every disk can hold (docs/reference/file-names.md). Tests hold this to the node's NameMapping.
import { buf as crc32 } from 'crc-32';
import { utf8 } from '../zone/bytes';

const MAX_NAME_BYTES = 255;
const MAX_PATH_BYTES = 768;
const REFUSED = /[<>:"\\|?*\p{Cn}]|[^ -\u{10ffff}]/u;
const DEVICE = /^(CON|PRN|AUX|NUL|CONIN\$|CONOUT\$|(COM|LPT)[0-9¹²³]) *(\.|$)/i;
const SHORT_NAME = /^(?=[^.]{2,8}(\.[^.]{1,3})?$)[^.]*~\d+(\.[^.]*)?$/u;
const IGNORED = /[\u200c-\u200f\u202a-\u202e\u206a-\u206f\ufeff]/g;
const EXTENSION = /\.[A-Za-z0-9]{1,16}$/;

interface Level { prefix: string; taken: Set<string> }

const keyOf = (name: string) => name.replace(IGNORED, '').normalize('NFD').toLowerCase().toUpperCase().normalize('NFD');
const take = ({ taken }: Level, name: string) => taken.size < taken.add(keyOf(name)).size;
const isPortable = (name: string) => ![REFUSED, DEVICE, SHORT_NAME, /[. ]$/].some(it => it.test(name))
  && !'..'.startsWith(keyOf(name)) && utf8(name).length <= MAX_NAME_BYTES;

function marked(name: string, mark: string) {
  const stemEnd = EXTENSION.exec(name)?.index || name.length;
  const end = mark + name.slice(stemEnd);
  let stem = DEVICE.test(name) ? '_' : '';
  let room = MAX_NAME_BYTES - end.length - stem.length;
  for (const original of name.slice(0, stemEnd)) {
    const letter = REFUSED.test(original) ? '_' : original;
    room -= utf8(letter).length;
    if (room < 0) break;
    stem += letter;
  }
  return stem + end;
}

export class NameMapping {
  /** A line for each substitute. */
  report = '';
  private readonly root: Level = { prefix: '', taken: new Set() };
  private readonly open = [this.root];
  private repeats = 0;

  /** For each path of a tree, depth first. */
  next(path: string) {
    const name = path.slice(path.lastIndexOf('/') + 1);
    this.open.splice(path.split('/').length);
    const folder = this.open.at(-1) ?? this.root;
    let local = folder.prefix + this.free(name, folder);
    if (utf8(local).length > MAX_PATH_BYTES) local = this.substitute(this.root, name, path);
    if (local !== folder.prefix + name) this.report += `${path} -> ${local}`.replace(/\p{Cc}/gu, '?') + '\r\n';
    this.open.push({ prefix: `${local}/`, taken: new Set() });
    return local;
  }

  /** Takes the name, or its substitute. */
  free(name: string, folder = this.root) {
    return isPortable(name) && take(folder, name) ? name : this.substitute(folder, name, name);
  }

  private substitute(folder: Level, name: string, original: string) {
    const mark = `~${(crc32(utf8(original)) >>> 0).toString(16).padStart(8, '0')}`;
    let local = marked(name, mark);
    while (!take(folder, local)) local = marked(name, `${mark}-${++this.repeats}`);
    return local;
  }
}
