/** A container's files, by its own sh, stat, cat, head and tar. Names travel as arguments, never as a part of a script. */
import { outputOf } from "../api/exec";
import type { Thing } from "../api/types";

export interface Entry {
  name: string;
  folder: boolean;
  size: number | undefined;
  changed: string | undefined;
}

/** Each name ends with a zero byte; behind the last stands a line of figures for each. */
const LIST = `cd -- "$1" || exit; set --
for f in * .[!.]* ..?*; do
  if [ -d "$f" ]; then printf 'd%s\\0' "$f"; elif [ -e "$f" ] || [ -L "$f" ]; then printf 'f%s\\0' "$f"; else continue; fi
  set -- "$@" "./$f"
done
[ $# = 0 ] || stat -c '%s %Y' "$@" 2>/dev/null || true`;

/** A transfer that breaks off leaves the file as it was; one that was there keeps its owner and mode. */
const WRITE = `part="$1.part$$"; trap 'rm -f -- "$part"' EXIT
head -c "$2" > "$part" && [ "$(wc -c < "$part")" -eq "$2" ] && cat -- "$part" > "$1"`;

export class Folder {
  constructor(
    private readonly pod: Thing,
    private readonly container: string,
    readonly path: string,
  ) {}

  pathOf(name: string): string {
    return `${this.path.replace(/\/$/, "")}/${name}`;
  }

  async entries(): Promise<Entry[]> {
    const names = (await (await this.run(["sh", "-c", LIST, "sh", this.path])).text()).split("\0");
    const lines = names.pop()?.split("\n").filter(Boolean) ?? [];
    return names
      .map((typed, at) => {
        const [size, seconds] = lines.length === names.length ? (lines[at]?.split(" ").map(Number) ?? []) : [];
        return {
          name: typed.slice(1),
          folder: typed.startsWith("d"),
          size,
          changed: seconds ? new Date(seconds * 1000).toISOString() : undefined,
        };
      })
      .sort((a, b) => Number(b.folder) - Number(a.folder) || a.name.localeCompare(b.name));
  }

  /** A folder comes as a tar archive. */
  read({ name, folder }: Entry): Promise<Blob> {
    return this.run(folder ? ["tar", "-cf", "-", "-C", this.path, `./${name}`] : ["cat", this.pathOf(name)]);
  }

  async write(file: File): Promise<void> {
    await this.run(["sh", "-c", WRITE, "sh", this.pathOf(file.name), String(file.size)], file);
  }

  private run(command: string[], input?: Blob): Promise<Blob> {
    return outputOf({ pod: this.pod, container: this.container, command }, input);
  }
}
