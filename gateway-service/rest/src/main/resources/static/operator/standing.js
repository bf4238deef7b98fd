const STRANGER_TIER = 4;

/**
 * Says how a peer stands, and how far it is from being trusted. Only this node's own observations count towards that.
 * @param {Api.Trust} trust
 * @param {number} trustedFrom is NaN while the trust layer does not answer
 * @returns {{summary: string, detail?: string, progress?: number}} progress goes from 0 to 1
 */
export function standingOf({ verdict, score, vouchedScore, tier, banned }, trustedFrom) {
  if (banned) return { summary: 'banned' };
  if (Number.isNaN(trustedFrom)) return { summary: 'unknown' };
  const earned = Math.max(0, score - vouchedScore);
  const summary = `${verdict === 'unscored' ? 'not trusted yet' : verdict}, ${score.toFixed(3)}`;
  if (verdict === 'trusted') return earned < trustedFrom ? { summary, detail: 'from the start, as a member or named peer' } : { summary };
  if (verdict === 'distrusted') return { summary };
  if (tier > STRANGER_TIER) return { summary, detail: 'has behaved badly, or was reported' };
  const missing = Math.max(0.001, trustedFrom - earned);
  return { summary, detail: `must earn ${missing.toFixed(3)} more to reach ${trustedFrom.toFixed(3)}`, progress: earned / trustedFrom };
}
