import { plural } from './format.js';
import { html } from './libraries.js';

/** @param {Api.Finding} finding */
const rank = finding => ['info', 'warning', 'critical'].indexOf(finding.severity.toLowerCase());

/**
 * Returns the findings with the most severe first. Layers that share a disk have the same finding, which is listed once.
 * @param {Api.Status} status
 */
export function findingsOf(status) {
  const all = status.layers.flatMap(layer => layer.findings);
  return [...new Map(all.map(finding => [JSON.stringify(finding), finding])).values()].sort((a, b) => rank(b) - rank(a));
}

/**
 * Every new node has the listed warnings until its mesh has grown. They describe the mesh, and no fault of the node.
 * @param {Api.Finding} finding
 */
export const needsAttention = finding =>
  rank(finding) > 0 && !['DISCOVERY-NO-PEERS', 'ROUTING-NO-LINKS', 'ROUTING-REDUCED-ANONYMITY'].includes(finding.code);

/**
 * @param {Api.Status} status
 * @returns {{level: string, sentence: string, alone?: boolean}}
 */
function summarise(status) {
  const findings = findingsOf(status);
  const critical = findings.find(finding => finding.severity.toLowerCase() === 'critical');
  if (critical) return { level: 'bad', sentence: critical.sentence };
  if (!status.links) return { level: 'warn', sentence: 'Not connected to any other node, so links do not work yet.', alone: true };
  const connected = `Connected to ${plural(status.links, 'node')}${status.closed ? ' of a closed mesh' : ''}`;
  const warnings = findings.filter(finding => finding.severity.toLowerCase() === 'warning');
  if (warnings.length === 0) return { level: 'good', sentence: `${connected}, and all is well.` };
  return warnings.every(finding => finding.code === 'ROUTING-REDUCED-ANONYMITY')
    ? { level: 'warn', sentence: `${connected}; sharing works, with reduced anonymity.` }
    : { level: 'warn', sentence: `${connected}; ${plural(warnings.length, 'thing needs', 'things need')} attention.` };
}

/**
 * The node's health in one sentence.
 * @param {{status?: Api.Status, down: boolean}} props
 */
export function Health({ status, down }) {
  if (down) return html`<p id="health" role="status" class="state bad">The node does not answer; start it with <code>mesh up</code>. What you see below may be outdated.</p>`;
  if (!status) return html`<p id="health" role="status" class="state">Connecting…</p>`;
  const { level, sentence, alone } = summarise(status);
  const [hash, label] = alone ? ['#friends', 'Join a friend'] : ['#operator', 'Details'];
  return html`
    <p id="health" role="status" class="state ${level}">
      ${sentence} ${level !== 'good' && location.hash !== hash && html`<a href=${hash}>${label}</a>`}
    </p>`;
}
