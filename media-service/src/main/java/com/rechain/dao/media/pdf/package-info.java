/**
 * Typesets a document whose text the caller supplies, such as the minutes of votes, as a PDF.
 * {@link com.rechain.dao.media.pdf.PdfMarkup} turns the blocks into XHTML, and {@link
 * com.rechain.dao.media.pdf.Typesetter} turns that into pages. {@link
 * com.rechain.dao.media.pdf.DocxFile} writes the same blocks for a word processor. Pictures are
 * uploads that the caller may read. Nothing is stored.
 */
@NullMarked
package com.rechain.dao.media.pdf;

import org.jspecify.annotations.NullMarked;
