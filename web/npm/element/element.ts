// `fencelab/element`: defines <fencelab-timeline>, the course's figure on any page.

/*! Fencelab, MIT OR Apache-2.0. NOTICES.txt in the npm package has the licences of all that is in this file. */

import { define } from "./shadow";
import { Timeline } from "./timeline";

define("fencelab-timeline", Timeline);
