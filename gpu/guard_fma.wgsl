
// Adding zero turns a product of -0 into +0. That changes no sum, since none is ever -0.
fn add_product(sum: f32, x: f32, y: f32) -> f32 { return sum + fma(x, y, bitcast<f32>(params.zero)); }

fn add_products(sum: vec4<f32>, x: vec4<f32>, y: vec4<f32>) -> vec4<f32> { return sum + fma(x, y, vec4<f32>(bitcast<f32>(params.zero))); }
