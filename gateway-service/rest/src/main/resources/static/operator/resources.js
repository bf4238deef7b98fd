import { size } from '../format.js';
import { html } from '../libraries.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';

/** @type {Record<string, string>} */
const DISK_STATES = { ok: 'enough space', low: 'nearly full' };

/** @param {Api.Process} process */
const processRow = ({ layers, cpuPercent, memoryBytes, memoryLimitBytes, heapBytes, heapLimitBytes }) => html`
  <tr key=${layers[0]}>
    <td>${layers.join(', ')}</td>
    <td>${cpuPercent.toFixed(0)}%</td>
    <td>${memoryBytes ? `${size(memoryBytes)} of ${size(memoryLimitBytes)}` : 'unknown'}</td>
    <td><meter aria-label="Used memory" max=${memoryLimitBytes} value=${memoryBytes} /></td>
    <td>${size(heapBytes)} of ${size(heapLimitBytes)}</td>
  </tr>`;

/** @param {Api.Disk} disk */
const diskRow = ({ layers, sizeBytes, freeBytes, state }) => html`
  <tr key=${layers[0]}>
    <td>${layers.join(', ')}</td>
    <td>${sizeBytes ? `${size(freeBytes)} of ${size(sizeBytes)}` : 'unknown'}</td>
    <td><meter aria-label="Used space" max=${sizeBytes} value=${sizeBytes - freeBytes} /></td>
    <td class=${state === 'ok' ? '' : 'problem'}>${DISK_STATES[state] ?? state}</td>
  </tr>`;

/** @param {{status: Api.Status}} props */
export const Resources = ({ status }) => html`
  <${Panel} title="CPU, memory and disks" hint="100% CPU is one core. Shared and mirrored files are on the gateway’s disk.">
    <${Table} id="processes" label="Processes" columns=${['Process', 'CPU', 'Memory', 'Used', 'Java heap']} items=${status.processes} row=${processRow} />
    <${Table} id="disks" label="Disks" columns=${['Disk', 'Free', 'Used', 'State']} items=${status.disks} row=${diskRow} />
  <//>`;
