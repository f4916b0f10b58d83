// Renders a text as a QR code in SVG.
import { useEffect, useState } from "preact/hooks";

/** The margin that scanners need, in modules. */
export const QUIET_ZONE = 4;

/** The encoder is loaded on first use. */
export function QrCode({ value, label }: { value: string; label: string }) {
  const [modules, setModules] = useState<readonly boolean[][] | null>(null);
  useEffect(() => {
    // If the encoder fails to load, users can still type the value that is shown next to the code.
    import("./qr-encoder").then(
      ({ encodeQr }) => setModules(encodeQr(value)),
      () => {},
    );
  }, [value]);
  const size = (modules?.length ?? 0) + 2 * QUIET_ZONE;
  return (
    <svg class="qr-code" role="img" aria-label={label} viewBox={`0 0 ${size} ${size}`}>
      {modules && <path d={toSvgPath(modules)} />}
    </svg>
  );
}

/** One SVG path for all dark modules. Adjacent modules in a row are merged. */
export function toSvgPath(modules: readonly (readonly boolean[])[]): string {
  return modules
    .flatMap((row, y) => {
      const dark = row.map((isDark) => (isDark ? "1" : "0")).join("");
      return [...dark.matchAll(/1+/g)].map(
        ({ 0: run, index }) => `M${index + QUIET_ZONE} ${y + QUIET_ZONE}h${run.length}v1h-${run.length}z`,
      );
    })
    .join("");
}
