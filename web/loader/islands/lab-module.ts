// Starts the second module, which has everything but figures: the lab, questions, levels, the explorer and exports.
// Import this file with `import()`. With a static import too, the bundler would split it, and add a round trip.

import start, {
  explore,
  is_program,
  mount_challenge,
  mount_check_sql,
  mount_connections,
  mount_explorer,
  mount_interview,
  mount_lab,
  mount_level,
  mount_machines,
  mount_quiz,
  question_svg,
  run,
  stand_alone,
  warm_up,
} from "fencelab-lab/lab.js";
import address from "fencelab-lab/lab_bg.wasm";

const lab = {
  explore,
  is_program,
  mount_challenge,
  mount_check_sql,
  mount_connections,
  mount_explorer,
  mount_interview,
  mount_lab,
  mount_level,
  mount_machines,
  mount_quiz,
  question_svg,
  run,
  stand_alone,
  warm_up,
};
export type Lab = typeof lab;

let starting: Promise<unknown> | undefined;

// Starts it once for a page or a worker. A failure isn't remembered, so that loading can be retried.
export async function startLab(): Promise<Lab> {
  starting ??= start({ module_or_path: fetch(new URL(address, import.meta.url)) });
  try {
    await starting;
  } catch (error) {
    starting = undefined;
    throw error;
  }
  return lab;
}
