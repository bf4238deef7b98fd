import { useRef, useState } from 'preact/hooks';
import type { Files } from '../zone/files';
import type { Link } from '../zone/link';
import type { Entry } from '../zone/pages';
import { nameOf } from '../zone/paths';
import { FailureNote } from './failure';
import { size, title } from './format';
import { Icon } from './icon';
import { useTask } from './task';
import { typeOf } from './types';

const ROWS = 100;

/** One page of a folder. The history remembers which, so that Back from a file returns to it. */
export function Listing({ files, link }: { files: Files; link: Link }) {
  const [starts, setStarts] = useState<string[]>(history.state ?? []);
  const [entries, setEntries] = useState<Entry[]>([]);
  const { value: complete, error } = useTask(async signal => {
    const found: Entry[] = [];
    setEntries(found);
    for await (const entry of files.list(link.path, starts.at(-1) ?? '', signal)) {
      if (found.push(entry) > ROWS) break;
      // Rows appear while a further page of the index is on its way.
      if (entry.kind === 'folder') setTimeout(() => signal.aborted || setEntries([...found]));
    }
    signal.throwIfAborted();
    setEntries([...found]);
    return true;
  }, [starts]);

  function go(to: string[]) {
    history.replaceState(to, '');
    setStarts(to);
    document.querySelector('h1')?.focus();
  }

  const next = entries.at(ROWS);
  return <>
    {(next || starts.length > 0) && <Jump to={name => go(name ? [name] : [])} />}
    <ul class="card">{entries.slice(0, ROWS).map(entry => <Row key={entry.path} entry={entry} link={link} />)}</ul>
    {error ? <FailureNote error={error} /> : !complete && <p class="notice" role="status">Loading…</p>}
    {complete && !entries.length && <p class="card notice">{starts.length ? 'No name comes after that.' : 'This folder is empty.'}</p>}
    <div class="steps">
      {starts.length > 0 && <button onClick={() => go(starts.slice(0, -1))}><Icon name="back" />{starts.length > 1 ? 'Previous' : 'First'} page</button>}
      {next && <button class="next" onClick={() => go([...starts, nameOf(next.path)])}>Next page<Icon name="forward" /></button>}
    </div>
  </>;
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

function Jump({ to }: { to(name: string): void }) {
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
