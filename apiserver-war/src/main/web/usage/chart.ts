import { customElement, property } from "lit/decorators.js";
import uPlot from "uplot";
import { Part } from "../components/part";
import { clock } from "../text/units";

const HEIGHT = 120;
const LEAST_CORES = 0.01;
const LEAST_POINTS = 10;
const POWERS_OF_TWO = Array.from({ length: 50 }, (_none, power) => 2 ** power);

/** One series over time; under the pointer, its value. */
@customElement("nk-chart")
export class Chart extends Part {
  @property({ attribute: false }) times: number[] = [];
  @property({ attribute: false }) values: (number | null)[] = [];
  @property({ attribute: false }) unit: (amount: number) => string = String;
  @property({ attribute: false }) binary = false;

  private plot: uPlot | undefined;
  private readonly sizes = new ResizeObserver(() => this.plot?.setSize({ width: this.clientWidth, height: HEIGHT }));

  private readonly scheme = matchMedia("(prefers-color-scheme: dark)");

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.scheme.onchange = null;
    this.sizes.disconnect();
    this.plot?.destroy();
  }

  protected override updated(): void {
    this.plot ??= this.begin();
    // what is younger than an hour fills the width, too
    const first = Math.max(
      0,
      Math.min(
        this.values.findIndex((value) => value !== null),
        this.values.length - LEAST_POINTS,
      ),
    );
    this.plot.setData([this.times.slice(first), this.values.slice(first)]);
  }

  private begin(): uPlot {
    const colour = (name: string) => (): string => getComputedStyle(this).getPropertyValue(name);
    const axis = { stroke: colour("--quiet"), font: "12px system-ui", ticks: { show: false } };
    const reading = this.appendChild(document.createElement("span"));
    reading.className = "reading";
    const read = ({ cursor }: uPlot): void => {
      const value = this.values[cursor.idx ?? -1];
      reading.textContent =
        typeof value === "number" ? `${clock((this.times[cursor.idx ?? 0] ?? 0) * 1000)}  ${this.unit(value)}` : "";
    };
    this.sizes.observe(this);
    this.scheme.onchange = () => this.plot?.redraw();
    return new uPlot(
      {
        width: this.clientWidth,
        height: HEIGHT,
        legend: { show: false },
        cursor: { y: false, drag: { x: false } },
        scales: { y: { range: (_plot, _least, most) => [0, Math.max(most * 1.2, LEAST_CORES)] } },
        series: [
          {},
          {
            stroke: colour("--accent"),
            fill: colour("--accent-soft"),
            width: 1.5,
            points: { show: () => this.values.filter((value) => value !== null).length === 1 },
          },
        ],
        axes: [
          {
            ...axis,
            size: 22,
            space: 80,
            grid: { show: false },
            values: (_plot, ticks) => ticks.map((at) => clock(at * 1000).replace(/:00$/, "")),
          },
          {
            ...axis,
            size: 60,
            grid: { stroke: colour("--line"), width: 1 },
            values: (_plot, ticks) => ticks.map(this.unit),
            ...(this.binary ? { incrs: POWERS_OF_TWO } : {}),
          },
        ],
        hooks: { setCursor: [read] },
      },
      [[], []],
      this,
    );
  }
}
