import { date, plural } from '../format.js';
import { html } from '../libraries.js';
import { Field } from '../ui/field.js';

// The node accepts no longer body of JSON.
const MAX_BYTES = 256 * 1024;

export const ApprovalsField = () => html`
  <div class="fields"><${Field} id="approval-files" label="Approval files, if your servers require them" name="approvals" type="file" multiple /></div>`;

/**
 * An input without files still gives one that has no name.
 * @param {FormData} fields
 */
export const approvalFiles = fields => fields.getAll('approvals').filter(each => each instanceof File).filter(file => file.name);

/**
 * A maintainer's key often lies beside her approval, and must not leave her machine if she picks it by mistake.
 * @param {File} file
 */
async function read(file) {
  const text = file.size > MAX_BYTES ? '' : await file.text().catch(cause => {
    throw new Error(`${file.name} has changed or been removed since it was chosen. Choose it again.`, { cause });
  });
  if (!text.includes('BEGIN MESH APPROVAL-')) throw new Error(`${file.name} is not an approval. Choose the files that mesh approval sign has written.`);
  return text;
}

/** @param {FormData} fields */
export async function readApprovals(fields) {
  const files = approvalFiles(fields);
  return files.length > 0 ? Promise.all(files.map(read)) : undefined;
}

/** @param {number} millis */
export const expiry = millis => millis > Date.now()
  ? `The approval is valid until ${date(millis)}.`
  : `The approval expired on ${date(millis)}. Servers keep running the release, but no further one will install it.`;

/** @param {{approval: Api.Approval}} props */
export const Approval = ({ approval: { policy, threshold, members, expiresAtMillis } }) => html`
  <div>
    <p class="state ${expiresAtMillis > Date.now() ? 'good' : 'warn'}">
      <b>${threshold} of ${plural(members, 'maintainer')}</b> approved this release. ${expiry(expiresAtMillis)}
    </p>
    <p class="quiet requirement">Requirement: <code class="whole">${policy}</code></p>
  </div>`;
