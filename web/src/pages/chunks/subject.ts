// Bundles the modules that show an agenda item's text into one chunk: see "The build" in web/README.md.
import "../meeting/core/subject/subject-view";
