// `fencelab/quiz`: defines <fencelab-quiz>, the course's quiz on any page, and <fencelab-timeline>.

/*! Fencelab, MIT OR Apache-2.0. NOTICES.txt in the npm package has the licences of all that is in this file. */

import { define } from "../shadow";
import { Timeline } from "../timeline";
import { QuizElement } from "./quiz-element";

export { startCodeBlocks } from "./code-blocks";
export { reveal } from "./reveal";

define("fencelab-timeline", Timeline);
define("fencelab-quiz", QuizElement);
