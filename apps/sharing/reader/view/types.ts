// What is shown, by the name's ending. No type here can run a script: HTML, SVG, XML and PDF are only ever downloaded.
import type { Entry } from '../zone/pages';

const ENDINGS = {
  'image/jpeg': 'jpg jpeg', 'image/png': 'png', 'image/gif': 'gif', 'image/webp': 'webp', 'image/avif': 'avif', 'image/heic': 'heic heif', 'image/bmp': 'bmp',
  'video/mp4': 'mp4 m4v mov', 'video/webm': 'webm mkv', 'video/ogg': 'ogv',
  'audio/mpeg': 'mp3', 'audio/mp4': 'm4a', 'audio/ogg': 'ogg oga opus', 'audio/flac': 'flac', 'audio/wav': 'wav',
  'text/plain': 'txt md rst log csv tsv json yaml yml toml ini conf properties diff patch srt tex c h cpp css go java js py rs sh sql ts',
};
const TYPES = new Map(Object.entries(ENDINGS).flatMap(([type, endings]) => endings.split(' ').map(ending => [ending, type])));

export type Family = 'image' | 'video' | 'audio' | 'text' | 'file';

/** A name without an ending, such as README, is tried as text. */
export function typeOf(path: string) {
  const ending = /\.([^./]+)$/.exec(path)?.[1].toLowerCase() ?? 'txt';
  const type = TYPES.get(ending) ?? '';
  return { type, family: (type.split('/')[0] || 'file') as Family };
}

/** Whether the viewer shows this entry. On some disks, macOS puts a file "._NAME" with metadata beside each photo. */
export const isVisual = ({ kind, path }: Entry) => kind !== 'folder' && ['image', 'video'].includes(typeOf(path).family) && !/(^|\/)\._[^/]*$/.test(path);
