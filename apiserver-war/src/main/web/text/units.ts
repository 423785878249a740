/** Numbers, sizes and times as people read them. */
import { language, t } from "./messages";

const SPANS: readonly [number, string][] = [
  [86_400, "d"],
  [3600, "h"],
  [60, "m"],
];

export function number(value: number, digits = 0): string {
  return value.toLocaleString(language, { maximumFractionDigits: digits });
}

export function bytes(count: number): string {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, count)) / 10));
  const scaled = count / 1024 ** power;
  return `${number(scaled, scaled < 10 ? 1 : 0)} ${["B", "KiB", "MiB", "GiB", "TiB"][power]}`;
}

export function cores(count: number): string {
  return count < 1 && count > 0 ? `${number(count * 1000, count < 0.01 ? 1 : 0)}m` : number(count, 2);
}

/** As kubectl says it, in one unit. */
export function age(time: string | undefined): string {
  if (!time) return "";
  const seconds = Math.max(0, (Date.now() - Date.parse(time)) / 1000);
  const [size, unit] = SPANS.find(([span]) => seconds >= 2 * span) ?? [1, "s"];
  return `${Math.floor(seconds / size)}${unit}`;
}

export function ago(time: string | undefined): string {
  return time ? t("{age} ago", { age: age(time) }) : "";
}

export function clock(time: string | number): string {
  return new Date(time).toLocaleTimeString(language, { hourCycle: "h23" });
}

export function day(time: string): string {
  return new Date(time).toLocaleDateString(language, { dateStyle: "full" });
}

export function moment(time: string): string {
  return new Date(time).toLocaleString(language, { dateStyle: "medium", timeStyle: "medium", hourCycle: "h23" });
}
