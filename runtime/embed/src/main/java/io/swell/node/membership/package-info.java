/** Internal. Decides which nodes form one cluster: how it begins, and which lost nodes are removed. */
@NullMarked
package io.swell.node.membership;

import org.jspecify.annotations.NullMarked;
