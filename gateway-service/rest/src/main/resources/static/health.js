import { ApiError } from './api.js';
import { date, joined, plural } from './format.js';
import { html } from './libraries.js';

/** @typedef {{title: string, advice: string}} Outage */

// A frozen node accepts the request and never answers, whereas a busy layer delays the status by ten seconds at most.
export const STATUS_TIMEOUT_MILLIS = 15_000;

/**
 * Tells from the failure of a request whether the node is frozen or has stopped, because the remedies differ.
 * @param {unknown} error
 * @returns {Outage}
 */
export function outageOf(error) {
  const proxyStatus = error instanceof ApiError && !error.code ? error.status : 0;
  if (proxyStatus === 504 || (error instanceof Error && error.name === 'TimeoutError')) {
    return {
      title: 'The node does not answer',
      advice: 'It is frozen or overloaded, or the network to it is broken. Check the load of its machine. If this lasts, end its process and start it again.',
    };
  }
  if (proxyStatus === 502 || proxyStatus === 503) {
    return { title: 'The node cannot be reached', advice: `The proxy in front of it answers with HTTP ${proxyStatus}, so the node has stopped or is restarting.` };
  }
  return error instanceof ApiError
    ? { title: 'The node does not give its status', advice: error.message }
    : { title: 'The node cannot be reached', advice: 'It has stopped, or this device has lost its connection. If it has stopped, start it with “mesh up”, or start its containers.' };
}

/**
 * Returns what is wrong with a layer that does not answer, or nothing.
 * @param {Api.Layer} layer
 */
export function layerFault({ state, findings }) {
  if (findings.some(finding => finding.code === 'GATEWAY-LAYER-BUSY')) return 'frozen or overloaded';
  return state === 'up' ? undefined : 'down';
}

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
  const faults = status.layers.filter(layerFault).map(layer => `${layer.name} layer is ${layerFault(layer)}`);
  if (faults.length > 0) return { level: 'bad', sentence: `The ${joined(faults.map((fault, i) => i ? `the ${fault}` : fault))}.` };
  if (critical) return { level: 'bad', sentence: critical.sentence };
  if (!status.links) return { level: 'warn', sentence: 'Not connected to any other node, so links do not work yet.', alone: true };
  const connected = `Connected to ${plural(status.links, 'node')}${status.closed ? ' of a closed mesh' : ''}`;
  const warnings = findings.filter(finding => finding.severity.toLowerCase() === 'warning');
  if (warnings.length === 0) return { level: 'good', sentence: `${connected}, and all is well.` };
  const faultCount = warnings.filter(needsAttention).length;
  return warnings.every(finding => finding.code === 'ROUTING-REDUCED-ANONYMITY')
    ? { level: 'warn', sentence: `${connected}; sharing works, with reduced anonymity.` }
    : { level: 'warn', sentence: `${connected}; ${plural(faultCount || warnings.length, 'thing needs', 'things need')} attention.` };
}

/**
 * The node's health in one sentence.
 * @param {{status?: Api.Status, outage?: Outage, answeredAtMillis?: number}} props
 */
export function Health({ status, outage, answeredAtMillis }) {
  if (outage) {
    return html`
      <p id="health" role="alert" class="alarm">
        <strong>${outage.title}</strong>${outage.advice} The page keeps trying${answeredAtMillis && `, and shows the state of ${date(answeredAtMillis)}`}.
      </p>`;
  }
  if (!status) return html`<p id="health" role="status" class="state">Connecting…</p>`;
  const { level, sentence, alone } = summarise(status);
  const [hash, label] = alone ? ['#friends', 'Join a friend'] : ['#operator', 'Details'];
  return html`
    <p id="health" role="status" class=${level === 'bad' ? 'alarm' : `state ${level}`}>
      ${sentence} ${level !== 'good' && location.hash !== hash && html`<a href=${hash}>${label}</a>`}
    </p>`;
}
