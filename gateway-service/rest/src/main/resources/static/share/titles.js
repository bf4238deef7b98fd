// What each share was called on disk. A zone does not record that, so this browser does until the link ends.

import { brief } from '../format.js';

/** @returns {Storage | undefined} */
function openStorage() {
  try {
    return localStorage;
  } catch {
    return undefined;
  }
}

const storage = openStorage();

/** @param {Api.Zone} zone */
export const titleOf = zone => zone.name ?? storage?.getItem(zone.zoneId) ?? `Share ${brief(zone.zoneId)}`;

/**
 * @param {Api.Zone} zone
 * @param {string} title
 */
export const rememberTitle = (zone, title) => storage?.setItem(zone.zoneId, title);

/** @param {Api.Zone} zone */
export const forgetTitle = zone => storage?.removeItem(zone.zoneId);
