// Bundles the modules that format a verdict's numbers into one chunk: see "The build" in web/README.md.
import "../proposal/audit/statement-view";
