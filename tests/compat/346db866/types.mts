// The types, and the members of types, that release 346db866 added.
import type { Checked, Lease, LockBackup, Released, Renewed, RestoreOptions, StoreBackup, TokenWidth } from "fencelab";
import type { FencelabAttributes, FencelabFailure, FencelabTimeline } from "fencelab/element";

export const width: TokenWidth = { bits: 8, atEnd: "epoch" };
export const options: RestoreOptions = { keepWatermarks: true };
export const backupsOf: [LockBackup["backupOf"], StoreBackup["backupOf"]] = ["LeaseManager", "FencedStore"];

export const tokenOf = (lease: Lease): bigint => lease.token;
export const renewed = (answer: Renewed): Lease | false => answer.renewed && answer;
export const released = (answer: Released): Lease | false => answer.released && answer;
export const checked = (answer: Checked): Lease | false => answer.holds && answer;

export const loading: FencelabAttributes["loading"][] = ["eager", "lazy"];
export const reasons: FencelabFailure["reason"][] = ["not-found", "mistakes", "cannot-load", "stopped"];

export function listen(element: FencelabTimeline, say: (message: string | null) => void): void {
  const onFailed = (event: CustomEvent<FencelabFailure>): void => say(event.detail.message);
  document.addEventListener("fencelab-ready", (event) => say(event.detail));
  element.addEventListener("fencelab-failed", onFailed);
  element.removeEventListener("fencelab-failed", onFailed);
}
