/** These tables have no tenants, unlike others of this module. */
@Shared
package io.doudou.data.children;

import io.doudou.data.Shared;
