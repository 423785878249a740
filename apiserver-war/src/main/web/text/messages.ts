/** The console's sentences. The code has them in English; a catalogue has them in another language. */
import type german from "./catalogue/de.json";

/** Whatever the German catalogue lacks does not pass the type checker. */
export type Message = keyof typeof german;

/** Each in its own words. All but English have a file in the folder "catalogue". */
export const LANGUAGES: Record<string, string> = { en: "English", de: "Deutsch" };

const CHOICE = "nakhoda.language";

export let language = "en";
let catalogue: Record<string, string> = {};

/** The one that was chosen here, else the browser's. */
export async function chooseLanguage(): Promise<void> {
  const wanted = [localStorage.getItem(CHOICE) ?? "", ...navigator.languages].map((tag) => tag.split("-")[0] ?? "");
  language = wanted.find((one) => Object.hasOwn(LANGUAGES, one)) ?? "en";
  document.documentElement.lang = language;
  if (language !== "en") catalogue = (await import(`./catalogue/${language}.json`)).default;
}

export function switchLanguage(other: string): void {
  localStorage.setItem(CHOICE, other);
  location.reload();
}

/** Fills in {names}. Of "one|many" the value `count` chooses. */
export function t(message: Message, values: Record<string, string | number | undefined> = {}): string {
  const forms = (catalogue[message] ?? message).split("|");
  const single = forms.length > 1 && new Intl.PluralRules(language).select(Number(values.count)) === "one";
  return (forms.at(single ? 0 : -1) ?? "").replace(/\{(\w+)\}/g, (_all, name: string) => {
    const value = values[name] ?? "";
    return typeof value === "number" ? value.toLocaleString(language) : value;
  });
}
