import { apiUrl, send } from '../api.js';
import { brief, contentSize, size } from '../format.js';

/**
 * What a link, name or capsule id stands for.
 * @typedef {object} Found
 * @property {string} target as typed; may be a secret
 * @property {string} title
 * @property {string} detail
 * @property {string} contentId is equal as long as the target leads to the same content
 * @property {string} [url] of its download
 * @property {Api.Read} [read] absent for a capsule
 * @property {Api.Capsule} [proved] a capsule with an attached proof, which has no url
 */

const CAPSULE_ID = /^["'“<]?([0-9a-f]{64})["'”>]?$/i;
/** Too short to hold an address, which must not become a file name. */
const NAME = /^[a-z0-9.-]{1,40}$/i;

/**
 * The sender chooses a folder's name, which must not unpack as a hidden folder such as .ssh.
 * @param {string} name
 */
const safeName = name => name.replace(/^[.-]|[^\p{L}\p{M}\p{N} ._,+@=-]/gu, '_');

/**
 * Returns the name of a label below a link or a name.
 * @param {string} label
 * @param {string} target
 */
export const labelled = (label, target) => `${label}.${/[a-z2-7]{63}/i.exec(target.replace(/\s/g, ''))?.[0] ?? target}`;

/**
 * With fetch=true the node neither stores nor announces the capsule.
 * @param {string} id
 * @param {AbortSignal} signal
 */
async function lookUpCapsule(id, signal) {
  /** @type {Api.Capsule} */
  const capsule = await send('GET', `capsules/${id}?fetch=true`, undefined, signal);
  const found = { title: capsule.name, contentId: id.toLowerCase(), detail: `${size(capsule.length)}, a ${capsule.visibility} capsule` };
  return capsule.proof ? { ...found, proved: capsule } : { ...found, url: apiUrl(`capsules/${id}/content?fetch=true`) };
}

/**
 * @param {string} target
 * @param {AbortSignal} signal
 * @returns {Promise<Found>}
 */
export async function lookUp(target, signal) {
  const capsuleId = CAPSULE_ID.exec(target)?.[1];
  if (capsuleId) return { target, ...await lookUpCapsule(capsuleId, signal) };
  /** @type {Api.Read} */
  const read = await send('POST', 'reads', { target }, signal);
  const title = read.path.split('/').at(-1) || (NAME.test(target) ? target : safeName(read.folderName ?? '') || `mesh-${brief(read.zoneId ?? read.kind)}`);
  const found = { target, title, read, contentId: read.contentId };
  switch (read.kind) {
    case 'capsule':
      return { target, ...await lookUpCapsule(/** @type {string} */ (read.target), signal) };
    case 'file':
    case 'folder':
      return { ...found, detail: contentSize(read), url: apiUrl(`reads/${read.readId}/download?name=${encodeURIComponent(title)}`) };
    case 'labels':
      return { ...found, detail: Object.keys(read.labels).length > 0 ? 'This link has labels instead of files. Choose one of them.' : 'This link has neither files nor labels.' };
    default:
      return { ...found, detail: `This is a ${read.kind}, so it has no files to download: ${read.target}` };
  }
}
