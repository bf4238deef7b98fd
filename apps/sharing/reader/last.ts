import PhotoSwipe from 'photoswipe';
import { stages } from './stages';
import { verifies } from './zone/signatures';

stages.verifier = verifies;
stages.PhotoSwipe = PhotoSwipe;
