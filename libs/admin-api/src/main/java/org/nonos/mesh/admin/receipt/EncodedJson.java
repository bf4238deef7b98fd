package org.nonos.mesh.admin.receipt;

import org.jspecify.annotations.Nullable;

/**
 * A receipt's bytes, as hexadecimal digits.
 *
 * @param encoded hexadecimal digits
 */
public record EncodedJson(@Nullable String encoded) {}
