/** The scheduler's message without its tail, which only says that nothing could be done about it. */
export function brief(message = ""): string {
  return message.replace(/(?: no new claims to deallocate,)? preemption: (?:0\/|not eligible).*/s, "");
}
