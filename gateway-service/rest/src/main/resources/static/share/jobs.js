import { date } from '../format.js';
import { html } from '../libraries.js';
import { useAll } from '../polling.js';
import { Item } from '../ui/item.js';
import { Panel } from '../ui/panel.js';

/** @param {Api.Job} job */
function row({ jobId, kind, subject, kept, version, succeededAtMillis, problem }) {
  const success = succeededAtMillis ? `Up to date with version ${version} on ${date(succeededAtMillis)}` : 'No update has succeeded yet';
  return html`
    <${Item} key=${jobId} icon="folder" title=${subject} aside="${kind === 'watch' ? 'watched' : 'followed'}${kept ? ', starts with the node' : ''}"
      detail=${problem ? html`<p class="state bad">${problem}</p><p>${success}</p>` : html`<p class="state ${succeededAtMillis ? 'good' : ''}">${success}</p>`} />`;
}

/** What `mesh share --watch` and `mesh follow` report. */
export function Jobs() {
  const jobs = useAll('jobs') ?? [];
  return jobs.length > 0 && html`<${Panel} id="jobs" title="Watched and followed folders"><ul>${jobs.map(row)}</ul><//>`;
}
