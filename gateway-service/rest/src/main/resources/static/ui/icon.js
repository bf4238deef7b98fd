import { html } from '../libraries.js';

const PATHS = {
  file: 'M6 3h8l5 5v13H6zM14 3v5h5',
  folder: 'M3 5h6l2 3h10v11H3z',
  upload: 'M12 15V4M7 9l5-5 5 5M4 15v5h16v-5',
  download: 'M12 4v11M7 10l5 5 5-5M4 15v5h16v-5',
  name: 'M6 3h12v18l-6-5-6 5z',
  mirror: 'M4 4h16v7H4zM4 13h16v7H4zM7 7.5h1M7 16.5h1',
  node: 'M4 5h16v11H4zM8 20h8M12 16v4',
};

/** @param {{name: keyof PATHS}} props */
export const Icon = ({ name }) => html`<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
