import { writeCoverage } from './coverage-files.ts';
import { loadCourse } from './subjects.ts';

/* Updates the list of checked steps on the site, after a change to a plan or a difference. */

writeCoverage(await loadCourse());
