import { chooseLanguage } from "./text/messages";

await chooseLanguage();
await import("./shell/app");
