import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { fetchContact, openShare } from '../mirror/share';
import { type Link, parseLink } from '../zone/link';
import { check } from '../zone/refusal';
import { type Download, DownloadBar, useDownload } from './download';
import { EntryView, Opening } from './entry';
import { FailureView } from './failure';
import { Icon } from './icon';
import { useTask } from './task';

export function App() {
  const { link, error } = useLink();
  const download = useDownload();
  const [waiting, setWaiting] = useState(false);
  return <>
    <header><Icon name="lock" /><b>Sovereign Mesh</b><span>Decrypted on this device</span></header>
    <main>
      {link ? <ShareView link={link} download={download} onWaiting={setWaiting} /> : <FailureView error={error} />}
      <div class="bars">
        {waiting && <p class="note" role="status">The server does not answer. Trying again…</p>}
        <DownloadBar download={download} />
      </div>
    </main>
    <Footer zone={link?.zone} />
  </>;
}

function useLink() {
  const [fragment, setFragment] = useState(location.hash);
  useLayoutEffect(() => addEventListener('hashchange', () => setFragment(location.hash)), []);
  return useMemo(() => {
    try {
      check(isSecureContext, 'insecure');
      return { link: parseLink(fragment) };
    } catch (error) {
      return { error };
    }
  }, [fragment]);
}

function ShareView({ link, download, onWaiting }: { link: Link; download: Download; onWaiting(waiting: boolean): void }) {
  const { value: share, error } = useTask(signal => openShare(link, signal, onWaiting), [link.to('')]);
  useLayoutEffect(() => onWaiting(false), [error, link, download.running]);
  if (error) return <FailureView error={error} />;
  return share ? <EntryView key={link.path} share={share} link={link} download={download} /> : <Opening />;
}

function Footer({ zone }: { zone?: string }) {
  const { value: contact } = useTask(fetchContact, []);
  return (
    <footer>
      <p>You are not anonymous here, and whoever controls {location.host} can serve code that steals this link’s key.</p>
      <details>
        <summary>Report abuse</summary>
        <p>The operator of this server: <bdi>{contact ?? 'not available now'}</bdi></p>
        {zone && <p>Quote this id, which does not reveal the files: <code>zone:{zone}</code></p>}
      </details>
      <a href="licenses.txt" target="_blank">Licences</a>
    </footer>
  );
}
