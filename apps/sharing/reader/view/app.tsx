import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { fetchContact, openShare } from '../mirror/share';
import { stages } from '../stages';
import { type Link, parseLink } from '../zone/link';
import { check } from '../zone/refusal';
import { type Download, DownloadBar, useDownload } from './download';
import { EntryView, Opening } from './entry';
import { FailureView } from './failure';
import { Icon } from './icon';
import { useTask } from './task';
import { visitOf } from './visit';

export function App() {
  const { link, error } = useLink();
  const download = useDownload();
  const [waiting, setWaiting] = useState(false);
  return <>
    <header><Icon name="lock" /><b>Sovereign Mesh</b><span>Decrypted on this device</span></header>
    <main>
      {stages.keyWasSent && (
        <p class="note" role="status">An app changed this link, so its key was sent to {location.host}. If these files are private, tell the sender.</p>
      )}
      {link ? <ShareView link={link} download={download} onWaiting={setWaiting} /> : <FailureView error={error} />}
      <div class="bars">
        {waiting && <p class="note" role="status">The server does not answer. This page keeps trying.</p>}
        <DownloadBar download={download} />
      </div>
    </main>
    <Footer zone={link?.zone} />
  </>;
}

function useLink() {
  const [fragment, setFragment] = useState(location.hash);
  // The viewer has its folder's address, so opening and leaving it show only in the history's entries, and not in the fragment.
  useLayoutEffect(() => addEventListener('popstate', () => setFragment(location.hash)), []);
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
  const { value: visit, error } = useTask(signal => openShare(link, signal, onWaiting).then(visitOf), [link.to('')]);
  useLayoutEffect(() => onWaiting(false), [error, link, download.running]);
  if (error) return <FailureView error={error} />;
  return visit ? <EntryView visit={visit} link={link} download={download} /> : <Opening />;
}

function Footer({ zone }: { zone?: string }) {
  const { value: contact } = useTask(fetchContact, []);
  return (
    <footer>
      <p>The files are stored encrypted, but whoever runs {location.host} could change this page to read them. Your visit is not anonymous.</p>
      <details>
        <summary>Report abuse</summary>
        <p>Contact the operator of this server: <bdi>{contact ?? 'the address could not be loaded'}</bdi></p>
        {zone && <p>Include this ID in your report. It does not give access to the files: <code>zone:{zone}</code></p>}
      </details>
      <a href="licenses.txt" target="_blank">Licences</a>
    </footer>
  );
}
