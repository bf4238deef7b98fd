import { useRef } from 'preact/hooks';
import type { Link } from '../zone/link';
import type { Entry } from '../zone/pages';
import { plural, size, title } from './format';
import { Grid } from './grid';
import { Icon } from './icon';
import { isVisual, typeOf } from './types';
import type { Visit } from './visit';

/** The share of pictures and videos from which a folder gets a grid. A photo may come with a raw file and a sidecar file. */
const MIN_VISUAL_SHARE = 0.3;

const isPicture = (entry: Entry) => typeOf(entry.path).family === 'image';

/** A folder of pictures shows its subfolders, a grid, and then its other files. Any other folder is one list. */
export function Listing({ visit, link, entries, paused }: { visit: Visit; link: Link; entries: Entry[]; paused: boolean }) {
  const rows = (some: Entry[]) => some.length > 0 && <ul class="card rows">{some.map(entry => <Row key={entry.path} entry={entry} link={link} />)}</ul>;
  const files = entries.filter(it => it.kind !== 'folder');
  const visual = files.filter(isVisual);
  if (!visual.some(isPicture) || visual.length < MIN_VISUAL_SHARE * files.length) return <>{rows(entries)}</>;
  return <>
    {rows(entries.filter(it => it.kind === 'folder'))}
    <Grid thumbnails={visit.thumbnails} link={link} entries={visual} paused={paused} />
    {rows(files.filter(it => !isVisual(it)))}
  </>;
}

/** Returns, for example, "60 pictures, 1 other file". */
export function summaryOf(entries: Entry[], visual: Entry[]) {
  const folder = entries.filter(it => it.kind === 'folder').length;
  const picture = visual.filter(isPicture).length;
  const counts = { folder, picture, video: visual.length - picture, [visual.length ? 'other file' : 'file']: entries.length - folder - visual.length };
  return Object.entries(counts).filter(([, count]) => count).map(([noun, count]) => plural(count, noun)).join(', ');
}

const Row = ({ entry, link }: { entry: Entry; link: Link }) => (
  <li>
    <a href={link.to(entry.path)}>
      <Icon name={entry.kind === 'folder' ? 'folder' : typeOf(entry.path).family} />
      <bdi>{title(entry.path)}</bdi>
      <span class="quiet">{entry.kind === 'folder' ? 'Folder' : size(entry.size)}</span>
    </a>
  </li>
);

export function Jump({ to }: { to(name: string): void }) {
  const input = useRef<HTMLInputElement>(null);
  function submit(event: Event) {
    event.preventDefault();
    to(input.current?.value.split('/')[0] ?? '');
  }
  return (
    <form onSubmit={submit}>
      <input aria-label="Jump to a name" placeholder="Jump to a name" autocapitalize="off" autocomplete="off" spellcheck={false} ref={input} />
      <button>Go</button>
    </form>
  );
}
