// An uploaded picture in the right width. A box of its size and colour holds its place while it loads.
import { useState } from "preact/hooks";
import { messages } from "../../i18n/messages";
import { useFileUrl } from "../file/file-access";
import { type FileUrl, type PictureShape, pictureUrl, shapeOf, srcsetOf } from "../file/file-key";
import { sizesInText } from "./preload";
import { useImageLoadOrder } from "./use-image-load-order";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

interface Props {
  /** The key of an uploaded picture. */
  of: string;
  /** Empty for decoration. */
  alt: string;
  /** How wide it is on the page, as `sizes` of `img`. The default suits a picture in a text. */
  sizes?: string;
}

export function Picture(props: Props) {
  const shape = shapeOf(props.of);
  return shape ? <SizedPicture key={props.of} {...props} shape={shape} /> : <span>{props.alt}</span>;
}

function SizedPicture({ of, alt, sizes, shape }: Props & { shape: PictureShape }) {
  // Keep the URL that has loaded, so that a renewed signature does not load the picture again.
  const [loaded, setLoaded] = useState<FileUrl | null>(null);
  const [failed, setFailed] = useState("");
  const currentUrl = useFileUrl(of, "images");
  const address = loaded ?? currentUrl;
  const source = address && pictureUrl(800, address);
  const { frame, priority, onSettled } = useImageLoadOrder(address !== null);
  const { width, height, colour } = shape;
  return (
    <span ref={frame} class={height > width ? "picture tall" : "picture"}>
      <svg width={width} height={height} viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
        <rect width={width} height={height} fill={loaded ? "none" : colour} />
      </svg>
      {source === failed ? (
        <span class="missing">{alt || text("file.missing")}</span>
      ) : (
        address &&
        priority !== "waits" && (
          <img
            alt={alt}
            width={width}
            height={height}
            loading={priority === "first" ? "eager" : "lazy"}
            fetchpriority={priority === "first" ? "high" : "auto"}
            sizes={sizes ?? sizesInText(shape)}
            srcset={srcsetOf(address, shape)}
            src={source ?? ""}
            onLoad={() => {
              setLoaded(address);
              onSettled();
            }}
            onError={() => {
              setLoaded(null);
              setFailed(source ?? "");
              onSettled();
            }}
          />
        )
      )}
    </span>
  );
}
