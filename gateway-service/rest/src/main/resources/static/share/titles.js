import { brief } from '../format.js';

/** @param {Api.Zone} zone */
export const titleOf = zone => zone.name ?? (zone.title || `Share ${brief(zone.zoneId)}`);
