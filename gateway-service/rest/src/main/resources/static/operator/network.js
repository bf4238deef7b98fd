import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Panel } from '../ui/panel.js';

export const Network = () => html`
  <${Panel} title="Network">
    <ul id="checks" class="topics">
      ${useAnswer('doctor')?.checks.map(({ topic, sentence, remedy }) => html`
        <li><b>${topic}</b><p>${sentence} <span class="quiet">${remedy}</span></p></li>`)}
    </ul>
  <//>`;
