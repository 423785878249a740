/** Makes text from users safe to show in a terminal or a log. */
package org.nakhoda.api.text;
