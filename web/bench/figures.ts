// Prints what was measured, a line for each.

import type { Both } from "./sites";

// The figure that this part of all are below.
function at(all: readonly number[], part: number): number {
  const sorted = [...all].sort((one, other) => one - other);
  return sorted[Math.min(sorted.length - 1, Math.floor(part * sorted.length))] ?? 0;
}

export class Table {
  private readonly lines: string[];
  constructor(title: string) {
    this.lines = [title];
  }

  // The figures at the middle, at 95 of 100, and at the end.
  spread(name: string, all: readonly number[]): void {
    if (all.length === 0 || all.some(Number.isNaN)) throw new Error(`${name}: nothing was measured`);
    const figures = [0.5, 0.95, 1].map((part) => at(all, part).toFixed(1).padStart(7));
    this.lines.push(`${name.padEnd(44)} p50 ${figures[0]}  p95 ${figures[1]}  max ${figures[2]} ms`);
  }

  // The same for all rounds on each site, and the ratio of their medians.
  compare<T>(name: string, { own, other }: Both<T>, of: (round: T) => number | number[]): void {
    const [ours, theirs] = [own.flatMap(of), other.flatMap(of)];
    if (ours.length === 1) this.figure(name, at(ours, 0.5));
    else this.spread(name, ours);
    if (other.length === 0) return;
    this.spread("  the other site", theirs);
    const ratio = at(theirs, 0.5) > 0 ? (at(ours, 0.5) / at(theirs, 0.5)).toFixed(2) : "none";
    this.lines.push(`${"  this site to the other".padEnd(44)} p50 ${ratio.padStart(7)}`);
  }

  figure(name: string, value: number, unit = "ms"): void {
    if (Number.isNaN(value)) throw new Error(`${name}: nothing was measured`);
    this.lines.push(`${name.padEnd(44)}     ${value.toFixed(1).padStart(7)} ${unit}`);
  }

  print(): void {
    console.log(this.lines.join("\n  "));
  }
}
