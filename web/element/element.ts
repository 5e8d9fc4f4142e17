// `fencelab/element`: defines <fencelab-timeline>, the course's figure on any page.

/*! Fencelab, MIT OR Apache-2.0. NOTICES.txt in the npm package has the licences of all that is in this file. */

import { Timeline } from "./timeline";

// A server that renders the page has no elements, and a page may have this script twice.
if (typeof customElements === "object" && !customElements.get("fencelab-timeline")) {
  customElements.define("fencelab-timeline", Timeline);
}
