import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { exceededLimit } from '../save/save';
import type { Entry } from '../zone/pages';
import { parentOf } from '../zone/paths';
import { FOR_LARGE_FILES } from './advice';
import { day, size } from './format';
import { Icon } from './icon';
import type { ViewProps } from './props';
import { useTask } from './task';

/** Keyboards and screen readers go on from the heading of each new view. */
export function showHeading() {
  scrollTo(0, 0);
  document.querySelector('h1')?.focus({ preventScroll: true });
}

interface Props extends ViewProps { entry: Entry; bytes: number; summary?: string; steps?: ComponentChildren }

export function Heading({ visit, link, download, entry, bytes, summary, steps }: Props) {
  const { value: limit } = useTask(() => exceededLimit(bytes), []);
  const isFolder = entry.kind === 'folder';
  const parent = parentOf(entry.path);
  useLayoutEffect(() => {
    document.title = visit.titleOf(entry.path);
    if (entry.path) visit.placeOf(parent).opened = entry.path;
    showHeading();
  }, []);
  return <>
    {entry.path && !visit.files.root.singleFile && (
      <nav><a class="up" href={link.to(parent)}><Icon name="back" /><bdi>{visit.titleOf(parent)}</bdi></a>{steps}</nav>
    )}
    <div class="heading">
      <div>
        <h1 tabIndex={-1}><bdi>{visit.titleOf(entry.path)}</bdi></h1>
        <p class="quiet">{summary && `${summary} · `}<span>{size(bytes)}</span><br />Available until {day(visit.expiresAtMillis)}</p>
      </div>
      <button class="primary" disabled={limit !== undefined || download.running} onClick={() => download.start(visit, entry)}>
        <Icon name="download" />{isFolder ? 'Save as ZIP' : 'Save'}
      </button>
    </div>
    {limit !== undefined && (
      <p class="note" role="status">
        This browser can save at most {size(limit)} at a time. {FOR_LARGE_FILES} {isFolder && 'Here, you can open and save the files one by one.'}
      </p>
    )}
  </>;
}
