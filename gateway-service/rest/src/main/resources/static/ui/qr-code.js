import { send } from '../api.js';
import { html, useEffect, useState } from '../libraries.js';

// Whole pixels for each square, or cameras misread them.
const SQUARE_PIXELS = 4;

/** @param {{text: string, label: string}} props */
export function QrCode({ text, label }) {
  const [{ lines, problem }, setCode] = useState(/** @type {{lines?: string[], problem?: string}} */ ({}));
  useEffect(() => {
    send('POST', 'qr-codes', { text }).then(
      ({ qrCode }) => setCode(qrCode ? { lines: qrCode.split('\n') } : { problem: 'This is too long for a QR code.' }),
      error => setCode({ problem: error.message }));
  }, [text]);
  if (!lines) return html`<p class="qr-space quiet">${problem}</p>`;
  const squares = lines.flatMap((line, y) => [...line.matchAll(/1+/g)].map(run => `M${run.index} ${y}h${run[0].length}v1H${run.index}z`));
  return html`
    <svg class="qr" role="img" aria-label=${label} viewBox="0 0 ${lines.length} ${lines.length}" width=${SQUARE_PIXELS * lines.length}>
      <path d=${squares.join('')} />
    </svg>`;
}
