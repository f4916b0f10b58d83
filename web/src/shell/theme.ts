// The light or dark theme: the user's choice, or the device's setting.
import { deviceStorage } from "../storage";
import { Store } from "../store";

/** `early.ts` applies the stored choice before the first paint. */
export type Theme = "auto" | "light" | "dark";

const STORAGE_KEY = "theme";
const device = matchMedia("(prefers-color-scheme: dark)");

export const theme = new Store<Theme>((deviceStorage.getItem(STORAGE_KEY) as Theme | null) ?? "auto");

/** Whether the dark theme is currently shown. */
export const isDark = new Store(document.documentElement.dataset["theme"] === "dark");

export function chooseTheme(next: Theme): void {
  deviceStorage.setItem(STORAGE_KEY, next);
  theme.set(next);
  apply();
}

device.addEventListener("change", apply);

function apply(): void {
  isDark.set(theme.value === "auto" ? device.matches : theme.value === "dark");
  document.documentElement.dataset["theme"] = isDark.value ? "dark" : "light";
}
