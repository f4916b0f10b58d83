// Prepares a picture for upload: rotates, crops, shrinks and re-encodes it, which also drops its metadata.
import { Problem } from "../../api/problem";
import { isLongPicture } from "../../components/picture/long-picture";

/** The limits that a picture is shrunk to. `longest` is the length of its longer side, in pixels. */
export interface SizeLimits {
  longest: number;
  /** Whether to crop it to a centred square, for avatars and logos. */
  isSquare?: boolean;
  /** Whether it is an attachment, which can also be a document or a long picture. */
  isInText?: boolean;
}

export const ATTACHMENT_LIMITS: SizeLimits = { longest: 2048, isInText: true };
const MAX_BYTES = 10_000_000;
const MAX_PIXELS = 40_000_000;
const BEST_QUALITY = 0.85;
/** Tried one after the other, until the picture is smaller than the original. */
const QUALITIES = [BEST_QUALITY, 0.7, 0.5];

/** The source rectangle and the target size. */
export function cropAndScale(
  width: number,
  height: number,
  { longest, isSquare = false, isInText = false }: SizeLimits,
) {
  const wide = isSquare ? Math.min(width, height) : width;
  const high = isSquare ? wide : height;
  const fitting = longest / Math.max(wide, high);
  const scale = Math.min(1, isInText && isLongPicture({ width, height }) ? scaleOfLong(width, height) : fitting);
  return {
    from: { x: Math.floor((width - wide) / 2), y: Math.floor((height - high) / 2), width: wide, height: high },
    width: Math.max(1, Math.round(wide * scale)),
    height: Math.max(1, Math.round(high * scale)),
  };
}

/** A long screenshot keeps as much as the server stores: 1,600 px wide, 16,383 px high, 10 million pixels. */
function scaleOfLong(width: number, height: number): number {
  return Math.min(1600 / width, 16_383 / height, Math.sqrt(10_000_000 / (width * height)));
}

type MediaType = "image/jpeg" | "image/png" | "image/webp" | "application/pdf";

/** Detects the type by the first bytes. Null for other types, which the server checks. */
export function sniffMediaType(start: Uint8Array): MediaType | null {
  const text = String.fromCharCode(...start.subarray(0, 12));
  return text.startsWith("\xff\xd8\xff")
    ? "image/jpeg"
    : text.startsWith("\x89PNG\r\n\x1a\n")
      ? "image/png"
      : /^RIFF.{4}WEBP/s.test(text)
        ? "image/webp"
        : text.startsWith("%PDF-")
          ? "application/pdf"
          : null;
}

let last: Promise<unknown> = Promise.resolve();

/** Runs one task at a time, because a phone lacks the memory to decode many pictures at once. */
export function oneAtATime<T>(work: () => Promise<T>): Promise<T> {
  const done = last.then(work);
  last = done.catch(() => {});
  return done;
}

/** Returns the bytes to upload. Documents stay unchanged. */
export async function prepareUpload(file: File, limits: SizeLimits): Promise<Blob> {
  const mediaType = sniffMediaType(new Uint8Array(await file.slice(0, 12).arrayBuffer()));
  const ready = mediaType === "application/pdf" ? file : await oneAtATime(() => shrink(file, mediaType, limits));
  if (ready.size > MAX_BYTES) {
    throw new Problem("payload-too-large", 413, "The file has more than 10 MB");
  }
  return ready;
}

async function shrink(file: File, mediaType: MediaType | null, limits: SizeLimits): Promise<Blob> {
  const picture = await createImageBitmap(file).catch(() => null);
  if (picture === null) {
    if (mediaType === null && (!limits.isInText || file.type.startsWith("image/"))) {
      throw new Problem("file-unsupported", 415, "The file is no picture that can be read");
    }
    // A document, or a picture that only the server can read.
    return file;
  }
  const { from, width, height } = cropAndScale(picture.width, picture.height, limits);
  const canvas = draw(picture, from, width, height);
  // The server rejects other formats and larger pictures.
  const mustChange = mediaType === null || picture.width * picture.height > MAX_PIXELS;
  picture.close();
  const isOpaque = mediaType === "image/jpeg" || !hasTransparency(canvas);
  // Photographs. Browsers write a JPEG in a tenth of the time of a WebP (ADR 0054).
  if (mediaType === "image/jpeg" || (mediaType === null && isOpaque)) {
    const blob = await write(canvas, "image/jpeg", BEST_QUALITY);
    if (blob.size < file.size || mustChange) {
      return blob;
    }
  }
  // A lower quality blurs the letters of a screenshot.
  for (const quality of isLongPicture({ width, height }) ? [BEST_QUALITY] : QUALITIES) {
    const blob = await encode(canvas, isOpaque, quality);
    if (blob.size < file.size || mustChange) {
      return blob;
    }
  }
  return limits.isSquare ? encode(canvas, isOpaque, BEST_QUALITY) : file;
}

function draw(
  picture: CanvasImageSource,
  from: { x: number; y: number; width: number; height: number },
  width: number,
  height: number,
): HTMLCanvasElement {
  const canvas = document.createElement("canvas");
  Object.assign(canvas, { width, height });
  const context = canvas.getContext("2d");
  if (context === null) {
    throw new Problem("internal-error", 0, "The browser cannot draw");
  }
  context.imageSmoothingQuality = "high";
  context.drawImage(picture, from.x, from.y, from.width, from.height, 0, 0, width, height);
  return canvas;
}

/** Checks a small copy, which is faster to read. */
function hasTransparency(canvas: HTMLCanvasElement): boolean {
  const { width, height } = canvas;
  const small = draw(canvas, { x: 0, y: 0, width, height }, 64, 64);
  const pixels = small.getContext("2d")?.getImageData(0, 0, 64, 64).data ?? [];
  return pixels.some((value, i) => i % 4 === 3 && value < 255);
}

/** WebP if the browser can encode it; else JPEG, or PNG for transparent pictures. */
async function encode(canvas: HTMLCanvasElement, isOpaque: boolean, quality: number): Promise<Blob> {
  const blob = await write(canvas, "image/webp", quality);
  return blob.type === "image/webp" || !isOpaque ? blob : write(canvas, "image/jpeg", quality);
}

function write(canvas: HTMLCanvasElement, type: string, quality: number): Promise<Blob> {
  return new Promise((done, fail) =>
    canvas.toBlob(
      (blob) => (blob ? done(blob) : fail(new Problem("file-damaged", 422, "Cannot be drawn"))),
      type,
      quality,
    ),
  );
}
