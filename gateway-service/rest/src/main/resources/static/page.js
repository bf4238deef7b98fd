// What all parts of the page use. Paths are relative, so that it works below any path of a proxy.

export const byId = id => document.getElementById(id);

export class SignedOut extends Error {}

export async function api(path, options) {
  const answer = await fetch(`api/v1/${path}`, { ...options, headers: { ...options?.headers, 'X-Mesh-Page': '1' } });
  if (answer.status === 401) {
    if (!byId('login').open) byId('login').showModal();
    throw new SignedOut('signed out');
  }
  const body = answer.headers.get('content-type')?.includes('json') ? await answer.json() : await answer.text();
  if (!answer.ok) throw new Error(body.detail ?? `HTTP ${answer.status}`);
  return body;
}

export function made(name, text, classes) {
  const node = document.createElement(name);
  if (text !== undefined) node.textContent = text;
  if (classes) node.className = classes;
  return node;
}

export function size(bytes) {
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  let unit = 0;
  while (bytes >= 999.5 && unit < units.length - 1) { bytes /= 1000; unit++; }
  return `${unit && bytes < 10 ? bytes.toFixed(2) : unit && bytes < 100 ? bytes.toFixed(1) : Math.round(bytes)} ${units[unit]}`;
}

export const pages = path => (limit, cursor) => api(`${path}?${new URLSearchParams({ limit, cursor })}`);

export const post = (path, body) => api(path, { method: 'POST', body: JSON.stringify(body), headers: { 'Content-Type': 'application/json' } });

export function tell(sentence) {
  byId('notice-text').textContent = sentence;
  byId('notice').showModal();
}

/** A button that shows why its work failed. `about` tells a screen reader which row it is in. */
export function action(label, about, work) {
  const button = made('button', label);
  button.ariaLabel = `${label} ${about}`;
  button.addEventListener('click', async () => {
    if (button.ariaBusy) return;
    button.ariaBusy = 'true';
    try {
      await work();
    } catch (error) {
      if (!byId('login').open) tell(error.message);
    }
    button.ariaBusy = null;
  });
  return button;
}

/** Each cell is a text, an element or a list of them. */
export function row(...cells) {
  const line = made('tr');
  for (const content of cells) {
    const cell = made('td', undefined, Array.isArray(content) ? 'actions' : '');
    cell.append(...[content].flat());
    line.append(cell);
  }
  return line;
}

export function facts(pairs) {
  const list = made('dl');
  list.append(...pairs.flatMap(([name, value]) => [made('dt', name), made('dd', value)]));
  return list;
}

export function showDetails(title, ...parts) {
  byId('details-title').textContent = title;
  byId('details-body').replaceChildren(...parts);
  byId('details').showModal();
}
