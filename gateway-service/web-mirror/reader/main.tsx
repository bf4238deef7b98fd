import { render } from 'preact';
import { clearStaging } from './save/staging';
import { App } from './view/app';

render(<App />, document.getElementById('app') ?? document.body);

// Not at once, which would delay the listing.
setTimeout(clearStaging, 3_000);
