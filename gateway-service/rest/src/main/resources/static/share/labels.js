const CAPSULE_ID = /^[0-9a-f]{64}$/;
const APPROVALS_ENDING = '--approvals';

/**
 * Returns the labels of a zone that the user has set, as LABEL.ZONE. Those that name a capsule are its releases.
 * @param {Api.Zone} zone
 */
export function labelsOf({ name, labels }) {
  const own = Object.keys(labels).filter(label => !label.endsWith(APPROVALS_ENDING));
  const named = (/** @type {boolean} */ release) => own.filter(label => CAPSULE_ID.test(labels[label]) === release).map(label => name ? `${label}.${name}` : label);
  return { releases: named(true), others: named(false) };
}

/** @param {Api.Zone} zone */
export const hasOnlyLabels = zone => zone.state === 'labels' || (zone.entries === 0 && Object.keys(zone.labels).length > 0);
