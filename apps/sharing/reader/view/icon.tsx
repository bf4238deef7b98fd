const PATHS = {
  folder: 'M3 5h6l2 3h10v11H3z',
  file: 'M6 3h8l5 5v13H6zM14 3v5h5',
  text: 'M6 3h8l5 5v13H6zM14 3v5h5M9 13h7M9 17h7',
  image: 'M3 5h18v14H3zM3 16l5-5 5 5 3-3 5 5M16 9h.5',
  video: 'M3 5h18v14H3zM10 9l5 3-5 3z',
  audio: 'M4 10v4M8 7v10M12 4v16M16 8v8M20 11v2',
  download: 'M12 4v11M7 10l5 5 5-5M4 15v5h16v-5',
  back: 'M15 5l-7 7 7 7',
  forward: 'M9 5l7 7-7 7',
  close: 'M6 6l12 12M18 6L6 18',
  lock: 'M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4',
};

export const Icon = ({ name }: { name: keyof typeof PATHS }) =>
  <svg class={`icon ${name}`} viewBox="0 0 24 24" aria-hidden="true"><path d={PATHS[name]} /></svg>;
