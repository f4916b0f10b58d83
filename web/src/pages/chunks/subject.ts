// Keeps the modules that show the text of a meeting's item in one file: see "The build" in web/README.md.
import "../meeting/core/subject/subject-view";
