import { useState } from "preact/hooks";
import { words } from "../../words/words";
import { useAddress } from "../file/file-access";
import { type Address, addressIn, type Shape, shapeOf, sourcesOf } from "../file/file-key";
import { sizesInText } from "./preload";
import { useTurn } from "./turn";

const text = words<typeof import("../../words/common.en.json")>("common");

interface Props {
  /** The key of an uploaded picture. */
  of: string;
  /** Empty for decoration. */
  alt: string;
  /** How wide it is on the page, as `sizes` of `img`. Without it, it stands in a text. */
  sizes?: string;
}

/** A picture of this platform. Its place has the right size and colour before it comes. */
export function Picture(props: Props) {
  const shape = shapeOf(props.of);
  return shape ? <Shaped key={props.of} {...props} shape={shape} /> : <span>{props.alt}</span>;
}

function Shaped({ of, alt, sizes, shape }: Props & { shape: Shape }) {
  // A new signature is no reason to load a picture again that is there.
  const [loaded, setLoaded] = useState<Address | null>(null);
  const [failed, setFailed] = useState("");
  const now = useAddress(of, "images");
  const address = loaded ?? now;
  const source = address && addressIn(800, address);
  const { frame, turn, over } = useTurn(address !== null);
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
        turn !== "waits" && (
          <img
            alt={alt}
            width={width}
            height={height}
            loading={turn === "first" ? "eager" : "lazy"}
            fetchpriority={turn === "first" ? "high" : "auto"}
            sizes={sizes ?? sizesInText(shape)}
            srcset={sourcesOf(address, shape)}
            src={source ?? ""}
            onLoad={() => {
              setLoaded(address);
              over();
            }}
            onError={() => {
              setLoaded(null);
              setFailed(source ?? "");
              over();
            }}
          />
        )
      )}
    </span>
  );
}
