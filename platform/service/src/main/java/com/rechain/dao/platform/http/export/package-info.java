/**
 * Exports tables as files for spreadsheets and programs. A resource gives {@link
 * com.rechain.dao.platform.http.export.TableDownloads} the content, which writes its rows one by
 * one, so a table of a million rows needs no more memory than a small one.
 */
@NullMarked
package com.rechain.dao.platform.http.export;

import org.jspecify.annotations.NullMarked;
