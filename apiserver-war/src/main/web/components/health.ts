/** How a thing is, told by shape and word as well as by colour. */
import { html, nothing, svg, type TemplateResult } from "lit";
import type { Counts, Health } from "../api/types";
import { type Message, t } from "../text/messages";
import type { Markup } from "./part";

/** The worst first. */
export const STATES = ["failing", "busy", "ok", "idle"] as const;

const WORDS: Record<keyof Counts, Message> = { ok: "healthy", busy: "in progress", failing: "failing", idle: "idle" };

const SHAPES = {
  ok: svg`<circle cx="6" cy="6" r="4.5"/>`,
  busy: svg`<path fill-rule="evenodd" d="M6 .5a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11zM6 2v8a4 4 0 0 1 0-8z"/>`,
  failing: svg`<path fill-rule="evenodd" d="M6 0l6 11.5H0zM5.3 4v3.8h1.4V4zm0 4.8v1.4h1.4V8.8z"/>`,
  idle: svg`<path fill-rule="evenodd" d="M1.5 1.5h9v9h-9zM3 3v6h6V3z"/>`,
};

export function wordFor(health: keyof Counts): string {
  return t(WORDS[health]);
}

/** The shape alone; who cannot see it hears the word. */
export function mark(health: Health): Markup {
  if (health === "none") return nothing;
  return html`<svg class="mark ${health}" viewBox="0 0 12 12" role="img" aria-label=${wordFor(health)}>${SHAPES[health]}</svg>`;
}

export function badge(health: Health, words = ""): Markup {
  if (health === "none") return nothing;
  return html`<span class="badge ${health}"><svg class="mark ${health}" viewBox="0 0 12 12" aria-hidden="true">${SHAPES[health]}</svg>${words || wordFor(health)}</span>`;
}

export function sum(counts: Counts): number {
  return STATES.reduce((all, health) => all + counts[health], 0);
}

export function bar(counts: Counts): TemplateResult {
  return html`<div class="bar" aria-hidden="true">
    ${STATES.filter((health) => counts[health]).map((health) => html`<i class=${health} style="flex-grow: ${counts[health]}"></i>`)}
  </div>`;
}
