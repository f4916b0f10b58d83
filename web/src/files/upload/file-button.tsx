import { useRef } from "preact/hooks";
import { Button } from "../../components/form/button";

interface Props {
  icon: "picture" | "camera";
  label: string;
  accept: string;
  multiple?: boolean;
  capture?: "environment";
  onChoose(files: FileList): void;
}

/** A button that opens the file picker or the camera. */
export function FileButton({ icon, label, onChoose, ...input }: Props) {
  const field = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button kind="small" icon={icon} label={label} onClick={() => field.current?.click()} />
      <input
        {...input}
        ref={field}
        type="file"
        hidden
        onChange={({ currentTarget }) => {
          onChoose(currentTarget.files ?? new DataTransfer().files);
          // Reset, so that choosing the same file again fires `change`.
          currentTarget.value = "";
        }}
      />
    </>
  );
}
