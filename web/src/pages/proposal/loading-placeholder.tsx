// Prevents layout shift on the page of a proposal while sections of unknown height are loading.
import { useEffect, useState } from "preact/hooks";
import { Skeleton } from "../../components/loading/skeleton";

/** A placeholder as high as the window. The style sheet hides everything below it. */
export function LoadingPlaceholder() {
  return (
    <div class="waiting">
      <Skeleton rows={2} lines={3} />
    </div>
  );
}

/** Whether the user has scrolled past the first placeholder, so that the content below must be shown. */
export function useHasScrolledPast(): boolean {
  const [isPast, setPast] = useState(false);
  useEffect(() => {
    const update = () => {
      const reserved = document.querySelector(".proposal .waiting")?.getBoundingClientRect();
      setPast(reserved !== undefined && reserved.bottom < innerHeight);
    };
    addEventListener("scroll", update, { passive: true });
    return () => removeEventListener("scroll", update);
  }, []);
  return isPast;
}
