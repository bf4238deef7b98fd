// PageReleasesIT runs this in the page. It multiplies the node's real answers into a hundred releases and a thousand servers.
{
  const real = globalThis.fetch;
  const hostile = `<em>x</em>\u202e${'W'.repeat(50)}`;
  const stateOf = (/** @type {number} */ i) => ['failed', 'silent', 'behind'][999 - i] ?? (i % 5 ? 'current' : 'updating');

  globalThis.fetch = async (url, options) => {
    const answer = await real(url, options);
    if (!/rollouts\/.*\/(history|status)/.test(String(url))) return answer;
    const json = await answer.json();
    if (json.revisions) {
      const old = Array.from({ length: 100 - json.revisions.length }, (_, i) => ({ ...json.revisions[0], revision: 100 + i, version: hostile, held: false }));
      return Response.json({ ...json, revisions: [...old, ...json.revisions] });
    }
    const servers = Array.from({ length: 1000 }, (_, i) => ({ ...json.servers[0], id: String(i), name: `web-${i}`, state: stateOf(i), reason: null }));
    Object.assign(servers[999], { name: hostile, version: hostile, reason: hostile.repeat(6) });
    return Response.json({ ...json, servers, current: servers.filter(each => each.state === 'current').length });
  };
  globalThis.document.dispatchEvent(new Event('visibilitychange'));
}
