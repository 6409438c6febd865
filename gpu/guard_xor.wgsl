
fn add_product(sum: f32, x: f32, y: f32) -> f32 { return guard(sum + guard(x * y)); }

fn add_products(sum: vec4<f32>, x: vec4<f32>, y: vec4<f32>) -> vec4<f32> { return guard4(sum + guard4(x * y)); }
