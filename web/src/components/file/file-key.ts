// Parses the keys of uploaded files, and builds the URLs of a picture's widths.

/** The size and colour of a picture. Its key contains them, so they are known before it loads. */
export interface PictureShape {
  width: number;
  height: number;
  /** The average colour: "#a3b18c". */
  colour: string;
}

const FILE_URL = /^\/(images|files)\/([a-z2-7]{32}(?:-[1-9]\d{0,4}x[1-9]\d{0,4}-[\da-f]{6})?)$/;
const SHAPE = /-(\d+)x(\d+)-([\da-f]{6})$/;
/** The widths that each picture has, if it is that wide. */
const WIDTHS = [400, 800, 1600] as const;

/** The key in the URL of an uploaded file; null for all other URLs. */
export function fileKeyOf(address: string): string | null {
  return FILE_URL.exec(address)?.[2] ?? null;
}

/** Null for documents. */
export function shapeOf(key: string): PictureShape | null {
  const [, width, height, colour] = SHAPE.exec(key) ?? [];
  return colour ? { width: Number(width), height: Number(height), colour: `#${colour}` } : null;
}

/** `path` has no width yet; `query` is the signature in private spaces. */
export interface FileUrl {
  path: string;
  query: string;
}

/** The URL of one width of a picture. The server chooses the format. */
export function pictureUrl(width: (typeof WIDTHS)[number], { path, query }: FileUrl): string {
  return `${path}-${width}${query}`;
}

/** Builds the `srcset`. Pictures are never upscaled, so the last entry has the picture's real width. */
export function srcsetOf(address: FileUrl, { width }: PictureShape): string {
  const needed = WIDTHS.filter((_, i) => i === 0 || (WIDTHS[i - 1] ?? 0) < width);
  return needed.map((one) => `${pictureUrl(one, address)} ${Math.min(one, width)}w`).join(", ");
}
