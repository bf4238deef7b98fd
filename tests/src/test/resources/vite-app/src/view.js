import "./view.css";

/** @param {string} text */
export function show(text) {
  document.body.textContent = `${text} at ${location.pathname} in ${getComputedStyle(document.body).fontSize}`;
}
