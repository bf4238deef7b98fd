import type { Link } from '../zone/link';
import type { Download } from './download';
import type { Visit } from './visit';

/** Every view of a file or a folder receives these properties. */
export interface ViewProps { visit: Visit; link: Link; download: Download }
